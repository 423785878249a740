-- How the documents are encrypted, so that nobody has to read all of them to know.
create table encryption (
    id       smallint not null primary key check (id = 1),
    keys     text[]   not null,
    rules    text,
    rewrites bigint   not null
);
insert into encryption (id, keys, rules, rewrites) values (1, '{}', '', 0);

comment on column encryption.keys is 'provider:name:fingerprint of each key that a document may need; never a secret';
comment on column encryption.rules is 'which key all documents of which resources have; null while they are being rewritten';
comment on column encryption.rewrites is 'counts the transactions that changed documents without giving a revision';
