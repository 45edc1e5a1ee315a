-- The log position and time of the last event about each bill, the league's position on it or its hearings.
create table bill_moves (
    bill {key} primary key,
    position {long} not null,
    at {long} not null
) {strict, without rowid};
create index bill_moves_by_time on bill_moves (at);
