-- Commands of policies and deadlines that failed because of a bug, and those held behind them. ParkedStep describes the columns.
create table parked_steps (
    rule {key} not null,
    position {long} not null,
    part {long} not null,
    stream {key} not null,
    due_key {key},
    error text,
    at {long} not null,
    primary key (rule, position, part)
) {strict, without rowid};
