-- The ballot measures on which the league has a position.
create table ballot_positions (
    bill text not null primary key
);
