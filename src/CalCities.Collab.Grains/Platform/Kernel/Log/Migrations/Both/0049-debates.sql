-- The proposed motions that chairs have sent to an agenda. Subject is "bill/<id>", or "thread/<id>" for a thread without a bill.
-- Reached is how far its latest version has come, as in MotionReached.
create table debate_motions (
    source {key} primary key,
    thread {key} not null,
    group_slug {key} not null,
    subject {key} not null,
    reached {long} not null
) {strict, without rowid};
create index debate_motions_by_subject on debate_motions (subject);
create index debate_motions_by_group on debate_motions (group_slug);

-- Whose each meeting is, and the log position at which it was scheduled.
create table debate_meetings (
    meeting {key} primary key,
    group_slug {key} not null,
    scheduled {long} not null
) {strict, without rowid};

-- The subjects that an agenda has or once had an item on. What it says of them now, the meeting knows.
create table debate_subjects (
    subject {key} not null,
    meeting {key} not null,
    primary key (subject, meeting)
) {strict, without rowid};
create index debate_subjects_by_meeting on debate_subjects (meeting);
