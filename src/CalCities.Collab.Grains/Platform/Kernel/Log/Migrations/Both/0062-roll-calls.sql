-- One row for each roll call. Ayes, noes and absent hold names, one on each line. Kind: a RollCallKind.
create table roll_calls (
    bill {key} not null,
    location {key} not null,
    day {key} not null,
    sequence integer not null,
    motion_id {long} not null,
    motion text not null,
    kind integer not null,
    ayes text not null,
    noes text not null,
    absent text not null,
    primary key (bill, location, day, sequence, motion_id)
) {strict};

-- What tells whether two prints have the same text. Words: their hash, empty where the hub lacks them.
create table bill_prints (
    bill {key} not null,
    print {key} not null,
    place integer not null default 0,
    day text not null default '',
    action text not null default '',
    words text not null default '',
    primary key (bill, print)
) {strict, without rowid};

create table bill_authors (
    name {key} not null,
    house {key} not null,
    bill {key} not null,
    primary key (name, house, bill)
) {strict, without rowid};
create index bill_authors_of on bill_authors (bill);

-- The league's position from an instant on (UTC ticks). Prints: those that it is about, parted by spaces.
create table position_periods (
    bill {key} not null,
    since {long} not null,
    position integer,
    prints text not null,
    primary key (bill, since)
) {strict, without rowid};

-- Each member's latest answer to an alert. Done: an AlertAnswer.
create table alert_answers (
    bill {key} not null,
    alert integer not null,
    member {key} not null,
    done integer not null,
    primary key (bill, alert, member)
) {strict, without rowid};
