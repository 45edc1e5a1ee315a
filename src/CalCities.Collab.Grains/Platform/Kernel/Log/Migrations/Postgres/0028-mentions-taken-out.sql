-- What a member is told in place of a mention that is edited out: an answer, a post of a followed thread, or nothing (-1).
alter table inbox add column otherwise integer not null default -1;
