package com.rechain.dao.proposal.calendar;

import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** A new secret calendar URL. It is shown only once. */
@Schema(name = "CalendarAddress")
public record CalendarAddressView(
        UUID spaceId,
        @Schema(
                        description =
                                "The path to subscribe to. Everyone who knows it can read the titles of the space's votes.",
                        examples = "/api/v1/proposals/calendar/2BvhGkQbT1cMZ0n4w8s7yXaPq5rJdLfE")
                String path) {}
