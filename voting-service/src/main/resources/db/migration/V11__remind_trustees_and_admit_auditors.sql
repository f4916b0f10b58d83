ALTER TABLE trustee ADD COLUMN reminded_at DATETIME(6) NULL;

-- The link by which an auditor without an account reads the archive of one vote. Only the SHA-256 of its secret is kept.
CREATE TABLE auditor_link (
    proposal_id BINARY(16)  NOT NULL,
    secret_hash BINARY(32)  NOT NULL,
    expires_at  DATETIME(6) NOT NULL,
    PRIMARY KEY (proposal_id)
);
