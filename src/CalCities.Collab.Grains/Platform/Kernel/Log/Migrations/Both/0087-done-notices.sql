-- Whether the member has done what the notice asks.
alter table inbox add column done integer not null default 0;
