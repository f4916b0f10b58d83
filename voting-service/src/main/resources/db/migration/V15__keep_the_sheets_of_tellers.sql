-- The tellers' sheet of a vote. It changes only under the lock of its box. The record PAPER in log_record confirms it.
-- urn has the blanks and then the totals, separated by commas.
CREATE TABLE sheet (
    proposal_id BINARY(16) NOT NULL,
    version     INT        NOT NULL DEFAULT 0,
    waived      BOOLEAN    NOT NULL DEFAULT FALSE,
    handed_over BOOLEAN    NOT NULL DEFAULT FALSE,
    hands       BOOLEAN    NOT NULL DEFAULT FALSE,
    urn         MEDIUMTEXT CHARACTER SET ascii COLLATE ascii_bin NULL,
    entered_by  BINARY(16) NULL,
    PRIMARY KEY (proposal_id)
);

-- A voter on a sheet. The rows of an urn have no choice.
CREATE TABLE sheet_row (
    proposal_id BINARY(16)    NOT NULL,
    voter_id    BINARY(16)    NOT NULL,
    choice      VARCHAR(4096) CHARACTER SET ascii COLLATE ascii_bin NULL,
    PRIMARY KEY (proposal_id, voter_id),
    KEY ix_sheet_row_voter (voter_id, proposal_id)
);
