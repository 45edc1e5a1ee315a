-- Stage: an ElectionStage. Place: the log's position of its first plan.
create table elections (
    election {key} primary key,
    group_id {key} not null,
    meeting {key} not null,
    title text not null,
    stage integer not null,
    place {long} not null
) {strict, without rowid};
create index elections_of on elections (group_id);
