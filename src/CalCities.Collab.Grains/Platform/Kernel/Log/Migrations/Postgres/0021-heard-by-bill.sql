-- When the last word on a bill came from the room: it says nothing of the others of that hearing.
alter table hearing_bills add column heard bigint;
alter table hearings_list drop column heard;

-- Since when its standing is told; null where only a roll call named it.
alter table hearing_bills add column told bigint;
