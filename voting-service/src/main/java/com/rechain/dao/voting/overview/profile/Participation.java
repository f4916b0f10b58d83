package com.rechain.dao.voting.overview.profile;

import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** How often a wallet address has voted recently. */
@Schema(description = "Counts the last 20 closed votes of a token space. Only on the first page")
record Participation(
        @Schema(description = "The votes in which the address has cast a ballot") int voted,
        @Schema(description = "The votes in which it could") int eligible) {}
