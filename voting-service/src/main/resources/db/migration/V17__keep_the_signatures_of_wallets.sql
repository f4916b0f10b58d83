-- Both are NULL unless a wallet has signed the ballot. The address stands here too, so that lists need no further join.
ALTER TABLE ballot_revision
    ADD COLUMN address   BINARY(20)      NULL,
    ADD COLUMN signature VARBINARY(8192) NULL;
