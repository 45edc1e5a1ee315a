-- The searches to check. Saved is the log position at which each was saved.
create table saved_searches (
    member {key} not null,
    number {long} not null,
    words text not null,
    saved {long} not null,
    primary key (member, number)
) {strict, without rowid};

-- The log positions at which each bill arrived, was last amended, last replaced, and last changed in its words; 0 for never.
-- Years is its session, or empty for a measure that staff entered. Versions count down from 99.
create table saved_search_bills (
    bill {key} primary key,
    years {key} not null,
    subject text not null default '',
    latest_version {long} not null default 99,
    introduced {long} not null,
    amended {long} not null default 0,
    replaced {long} not null default 0,
    changed {long} not null
) {strict, without rowid};
create index saved_search_bills_by_change on saved_search_bills (changed);
