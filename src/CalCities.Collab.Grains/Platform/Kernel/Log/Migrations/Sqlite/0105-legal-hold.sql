-- The table has one row while a legal hold is on.
create table legal_hold (
    id integer primary key check (id = 1),
    since integer not null
) strict, without rowid;

drop trigger audit_is_bounded;
create trigger audit_is_bounded after insert on audit when not exists (select 1 from legal_hold)
begin
    delete from audit where id <= new.id - 100000;
end;
