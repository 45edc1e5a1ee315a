-- The stances that members have stated and not taken back. Post is null for one that was set without a post.
create table thread_stances (
    thread {key} not null,
    member {key} not null,
    version {long} not null,
    post {key},
    stance integer not null,
    is_latest integer not null default 0,
    primary key (thread, member, version)
) {strict, without rowid};
create index thread_stances_latest on thread_stances (thread, is_latest, stance);

alter table thread_posts add column stance integer not null default 0;
alter table threads_list add column supporting integer not null default 0;
alter table threads_list add column if_amended integer not null default 0;
alter table threads_list add column opposing integer not null default 0;

-- How many people have posted, and the names of the first few, one to a line.
alter table threads_list add column writers integer not null default 0;
alter table threads_list add column writer_names text not null default '';
