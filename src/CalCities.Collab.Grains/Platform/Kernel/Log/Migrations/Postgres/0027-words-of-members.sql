-- Name, office and city as searches compare them (SearchText).
alter table members_list add column words text not null default '';
