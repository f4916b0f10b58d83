-- A meeting is read and changed whole, so it is one JSON document. The other columns repeat what lists need of it.
CREATE TABLE meeting (
    id         BINARY(16)   NOT NULL,
    space_id   BINARY(16)   NOT NULL,
    state      VARCHAR(16)  CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
    title      VARCHAR(200) NOT NULL,
    form       VARCHAR(16)  CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
    starts_at  DATETIME(6)  NOT NULL,
    ends_at    DATETIME(6)  NOT NULL,
    place      VARCHAR(500) NULL,
    version    BIGINT       NOT NULL,
    document   LONGTEXT     NOT NULL,
    created_at DATETIME(6)  NOT NULL,
    updated_at DATETIME(6)  NOT NULL,
    PRIMARY KEY (id),
    INDEX ix_meeting_space_id (space_id, id, state, ends_at, created_at)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- The people whom a document names, for the download of their data.
CREATE TABLE meeting_person (
    meeting_id BINARY(16) NOT NULL,
    user_id    BINARY(16) NOT NULL,
    PRIMARY KEY (meeting_id, user_id),
    INDEX ix_meeting_person_user_id (user_id, meeting_id),
    CONSTRAINT fk_meeting_person_meeting_id FOREIGN KEY (meeting_id) REFERENCES meeting (id) ON DELETE CASCADE
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- The uploaded files that a document has referred to, as in file_reference.
CREATE TABLE meeting_file (
    meeting_id BINARY(16) NOT NULL,
    file_hash  CHAR(32)   CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
    PRIMARY KEY (meeting_id, file_hash),
    INDEX ix_meeting_file_file_hash (file_hash),
    CONSTRAINT fk_meeting_file_meeting_id FOREIGN KEY (meeting_id) REFERENCES meeting (id) ON DELETE CASCADE
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- The place of a vote in its meeting, as JSON; null for other proposals.
ALTER TABLE proposal
    ADD COLUMN meeting TEXT NULL;
