-- A bill's BillProgress as JSON.
alter table bills add column progress text;

-- Whether nothing more is to come on the bill at this hearing.
alter table hearing_bills add column finished integer not null default 0;
alter table hearing_reports drop column is_result;
