-- Sign_by: when its petitions close, in milliseconds since 1970.
create table conferences (
    conference {key} primary key,
    title text not null,
    sign_by {long} not null
) {strict, without rowid};
