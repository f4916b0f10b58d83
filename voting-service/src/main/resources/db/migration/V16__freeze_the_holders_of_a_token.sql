-- of_holders marks a vote of token holders; only these fill the other columns. The block is set when the electorate is
-- READY. Until then, waiting_for says why the last attempt could not freeze it.
ALTER TABLE electorate
    ADD COLUMN of_holders   BOOLEAN     NOT NULL DEFAULT FALSE,
    ADD COLUMN block_number BIGINT      NULL,
    ADD COLUMN block_hash   CHAR(66)    CHARACTER SET ascii COLLATE ascii_bin NULL,
    ADD COLUMN block_time   DATETIME(6) NULL,
    ADD COLUMN waiting_for  VARCHAR(16) CHARACTER SET ascii COLLATE ascii_bin NULL;

-- An id is a hash of the address, and most holders have no account that could tell the address.
ALTER TABLE electorate_entry
    ADD COLUMN address BINARY(20) NULL;

ALTER TABLE electorate_flow
    ADD COLUMN owner_address BINARY(20) NULL;
