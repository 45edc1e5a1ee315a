-- Lists of bills. Sharing is "private", "city/davis" or "group/eq".
create table bill_lists (
    list {key} primary key,
    name text not null,
    creator {key} not null,
    sharing {key} not null,
    deleted {long} not null
) {strict, without rowid};

create index bill_lists_by_sharing on bill_lists (sharing, creator);

-- The bills that are on each list now.
create table bill_list_bills (
    list {key} not null,
    bill {key} not null,
    primary key (list, bill)
) {strict, without rowid};
