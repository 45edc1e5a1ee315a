-- How far backups, copies and a restore have come. RecoveryMark describes the rows. Backups leave them out.
create table recovery_marks (
    name {key} primary key,
    value {long} not null
) {strict, without rowid};
