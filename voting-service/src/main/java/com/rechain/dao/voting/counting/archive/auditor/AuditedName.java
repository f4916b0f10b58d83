package com.rechain.dao.voting.counting.archive.auditor;

import java.util.UUID;

/** A person's current name. It cannot be verified, because the public log has no names. */
public record AuditedName(UUID id, String name) {}
