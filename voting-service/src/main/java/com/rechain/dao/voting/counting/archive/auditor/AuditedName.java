package com.rechain.dao.voting.counting.archive.auditor;

import java.util.UUID;

/** A person's current name, shown to an auditor. It cannot be verified: the log has no names. */
public record AuditedName(UUID id, String name) {}
