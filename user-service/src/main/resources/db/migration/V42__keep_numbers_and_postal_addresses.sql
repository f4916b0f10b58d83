-- What a space keeps about a member or an invitee beside name and weight. person_id is the account of a member, or an
-- invitation; accepting or replacing the invitation passes the row on.
CREATE TABLE register_entry (
    space_id       BINARY(16)   NOT NULL,
    person_id      BINARY(16)   NOT NULL,
    member_number  VARCHAR(40)  CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    postal_address VARCHAR(300) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    PRIMARY KEY (space_id, person_id),
    KEY ix_register_entry_person_id (person_id, space_id),
    CONSTRAINT fk_register_entry_space_id FOREIGN KEY (space_id) REFERENCES space (id)
);
