-- Whether a report is a result. The index is rebuilt.
alter table hearing_reports add column is_result integer not null default 0;
