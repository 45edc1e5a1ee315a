-- The table has one row while a legal hold is on.
create table legal_hold (
    id bigint primary key check (id = 1),
    since bigint not null
);

create or replace function bound_audit() returns trigger language plpgsql as $body$
begin
    if not exists (select 1 from legal_hold) then
        delete from audit where id <= (select max(id) from added) - 100000;
    end if;
    return null;
end
$body$;
