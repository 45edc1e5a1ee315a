-- The account that a merged one's address leads to.
alter table members_list add column merged_into {key};
create index members_merged on members_list (member, merged_into) where merged_into is not null;

-- Lists of what is current don't read the past.
create index meetings_by_stage on meetings_list (stage, starts);
create index meetings_by_start on meetings_list (starts);
create index bills_by_session on bills (years, measure);
create index bills_by_state on bills (state);

-- What the public is told of a bill, as in PublicBill. Year is that in which it met its fate, and 0 while that is open.
create table public_bills (
    bill {key} primary key,
    subject text not null,
    status text not null,
    position integer,
    amended integer not null,
    takes_letters integer not null,
    fate integer not null,
    year integer not null
) {strict, without rowid};
create index public_bills_by_year on public_bills (year, fate, position);

-- The positions that bodies adopted. At is in milliseconds since 1970.
create table public_votes (
    bill {key} not null,
    number integer not null,
    group_slug {key} not null,
    position integer not null,
    at {long} not null,
    primary key (bill, number)
) {strict, without rowid};
create index public_votes_by_group on public_votes (group_slug, at);
create index bills_by_place on bills (secondary, location);
create index bills_by_session_result on bills (session_result);
