-- Their rows are in the log's file by now.
drop table account_passkeys;
drop table account_logins;
drop table accounts;
