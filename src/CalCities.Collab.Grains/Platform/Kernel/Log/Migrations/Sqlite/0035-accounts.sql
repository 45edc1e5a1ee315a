-- Who may come in, by what. On PostgreSQL these tables are in the database from its start.
create table accounts (
    id text primary key,
    email text,
    normalized_email text,
    concurrency_stamp text,
    invited integer,
    signed_in integer
) strict, without rowid;
create unique index accounts_email on accounts (normalized_email);

create table account_logins (
    login_provider text not null,
    provider_key text not null,
    provider_display_name text,
    user_id text not null references accounts on delete cascade,
    primary key (login_provider, provider_key)
) strict, without rowid;
create index account_logins_of on account_logins (user_id);

create table account_passkeys (
    credential_id blob primary key not null,
    user_id text not null references accounts on delete cascade,
    data text not null
) strict, without rowid;
create index account_passkeys_of on account_passkeys (user_id);

-- One row once the accounts that an earlier version kept in the state file are here: what a state file holds of them no longer counts.
create table accounts_moved (
    id integer primary key check (id = 1)
) strict;
