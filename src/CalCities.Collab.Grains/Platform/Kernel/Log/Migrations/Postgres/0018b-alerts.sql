-- What members are asked to do for a bill, and who has not answered. Due: milliseconds since 1970.
create table alerts (
    bill text collate "C" not null,
    alert integer not null,
    number text not null,
    ask text not null,
    due bigint not null,
    ended integer not null default 0,
    primary key (bill, alert)
);

create table alert_members (
    member text collate "C" not null,
    bill text collate "C" not null,
    alert integer not null,
    primary key (member, bill, alert)
);
create index alert_members_of on alert_members (bill);
