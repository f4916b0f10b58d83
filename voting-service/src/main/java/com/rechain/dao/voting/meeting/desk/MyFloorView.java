package com.rechain.dao.voting.meeting.desk;

import com.rechain.dao.voting.meeting.desk.journal.UncountedProxy;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * A member's own presence and proxies at a meeting.
 *
 * @param journal the number of entries in the attendance log when this was read
 * @param mark the member's bucket, an index into the meeting's change counters ({@code marks})
 */
@Schema(name = "MyFloor")
public record MyFloorView(
        boolean present,
        @Schema(ref = "WholeNumber", description = "The member's own weight") String weight,
        @Schema(description = "The holder of the member's proxy") @Nullable ProxyPartner proxy,
        @Schema(description = "The members whose proxies the member holds")
                List<ProxyPartner> holds,
        int journal,
        @Schema(
                        description =
                                "Read this again when the floor's marks[mark] is greater than journal")
                int mark,
        @Schema(description = "Why the proxy that the member has given does not count now")
                @Nullable UncountedProxy uncounted) {

    /** The other side of a proxy. */
    public record ProxyPartner(
            UUID id,
            String name,
            @Schema(ref = "WholeNumber") String weight,
            @Schema(description = "False while it waits for a second officer") boolean confirmed) {}
}
