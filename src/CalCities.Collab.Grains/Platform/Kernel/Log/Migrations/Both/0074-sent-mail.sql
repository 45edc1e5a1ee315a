-- What went out with each reply address, as hashes of its words, so that a reply's quotation can be told from its author's words.
create table sent_mail (
    reply_key {key} not null,
    hash {key} not null,
    at {long} not null,
    body text not null,
    primary key (reply_key, hash)
) {strict};

create index sent_mail_by_time on sent_mail (at);
