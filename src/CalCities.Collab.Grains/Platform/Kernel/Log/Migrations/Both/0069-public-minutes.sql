-- publication: 0 for members only, 1 public once final, 2 public also as a draft. approved: 1 while a later meeting's approval stands.
alter table meetings_list add column publication integer not null default 0;
alter table meetings_list add column approved integer not null default 0;

-- 1 while a record from paper waits for the chair. late_officer: whom it names as presiding.
alter table meetings_list add column awaits_confirmation integer not null default 0;
alter table meetings_list add column late_officer text not null default '';
