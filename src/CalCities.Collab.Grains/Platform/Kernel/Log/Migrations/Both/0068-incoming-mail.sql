-- The secret in a reply address: whose it is, and for which discussion. It works while the member's link stamp is the same.
create table reply_keys (
    secret {key} primary key,
    member {key} not null,
    subject {key} not null,
    stamp {key} not null,
    unique (member, subject, stamp)
) {strict, without rowid};

-- Emails that were set aside (member is empty), and what is kept of members' own for a while.
create table incoming_mail (
    id {key} primary key,
    at {long} not null,
    member {key} not null,
    sender text not null,
    body text not null
) {strict};

create index incoming_mail_by_member on incoming_mail (member, at);
