-- Where one press stops mails of this kind; null for mails that one asked for.
alter table outbox add column unsubscribe text;
