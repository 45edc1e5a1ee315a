-- Which bills the end of a session applies to: imported ones whose history and place record no end.
alter table bills add column imported integer not null default 0;
alter table bills add column history_ended integer not null default 0;
alter table bills add column place_ended integer not null default 0;
-- A SessionResult, once the session's end is recorded.
alter table bills add column session_result integer;
