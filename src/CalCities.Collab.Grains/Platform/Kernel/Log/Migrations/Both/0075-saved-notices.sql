-- Notices for members who come later, such as the invitations to a group's coming meetings. The columns are those of inbox_notices.
create table inbox_saved (
    list {key} not null,
    subject {key} not null,
    until {long} not null,
    type text not null,
    path text not null,
    title text not null,
    sentence text not null,
    excerpt text not null,
    address text not null,
    group_slug text,
    group_only integer not null,
    due {long},
    primary key (list, subject)
) {strict};
