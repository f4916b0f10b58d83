-- The lists of a person read the open votes of the person's spaces, not those of all spaces.
ALTER TABLE box ADD KEY ix_box_state_space_ends_at (state, space_id, ends_at);
