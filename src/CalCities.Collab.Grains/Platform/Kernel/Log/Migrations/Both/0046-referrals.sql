-- The bills that a group has to do with. Part is 0 for a bill referred to it, 1 where it is asked for a view, and 2 where it sent one.
-- At is in milliseconds since 1970: when that happened, or when the view is due.
create table referral_groups (
    group_slug {key} not null,
    bill {key} not null,
    part {long} not null,
    at {long} not null,
    primary key (group_slug, bill, part)
) {strict, without rowid};

-- The meetings in which a group that takes no positions adopted a motion on a bill. Whether that vote stands, the meeting says.
create table referral_meetings (
    bill {key} not null,
    meeting {key} not null,
    primary key (bill, meeting)
) {strict, without rowid};
