-- Who changed what in a space. Append-only. Weights have the decimals that weight_scale has for changed_at.
CREATE TABLE change_entry (
    space_id     BINARY(16)  NOT NULL,
    changed_at   DATETIME(6) NOT NULL,
    id           BINARY(16)  NOT NULL,
    kind         VARCHAR(16) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
    account_id   BINARY(16)  NULL,
    changed_by   BINARY(16)  NULL,
    proposal_id  BINARY(16)  NULL,
    value_before VARCHAR(38) CHARACTER SET ascii COLLATE ascii_bin NULL,
    value_after  VARCHAR(38) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
    PRIMARY KEY (space_id, changed_at, id),
    KEY ix_change_entry_kind (space_id, kind, changed_at, id),
    KEY ix_change_entry_account_id (account_id, space_id, changed_at, id),
    CONSTRAINT fk_change_entry_space_id FOREIGN KEY (space_id) REFERENCES space (id)
);
