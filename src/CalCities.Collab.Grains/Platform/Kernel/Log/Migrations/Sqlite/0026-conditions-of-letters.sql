-- The condition of a position that has one; empty otherwise.
alter table letters_list add column condition text not null default '';
