-- The private keys that sign the ledger's heads, by their verifier keys. Backups leave them out.
create table ledger_keys (
    verifier {key} primary key,
    seed {bytes} not null
) {strict, without rowid};
