-- A bill's settled outcome, as JSON. The index is rebuilt.
alter table hearing_bills add column outcome text;
