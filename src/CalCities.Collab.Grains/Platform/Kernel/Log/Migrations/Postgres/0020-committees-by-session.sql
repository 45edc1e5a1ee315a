-- A committee's code may be another committee's in another session; years: the session's, as in bills.
drop table bill_committees;
create table bill_committees (
    years text collate "C" not null,
    code text collate "C" not null,
    house text not null,
    name text not null,
    primary key (code, years)
);

-- Where a hearing is in staff's words; empty where they said nothing.
alter table hearings_list add column staff_room text not null default '';
