package com.rechain.dao.user.spaces.core.space.lookup;

import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The spaces that guests see on the start page. */
@Schema(name = "Showcase")
public record ShowcaseView(
        List<SpaceView> spaces,
        @Schema(
                        description =
                                "Whether the installation belongs to one space. It is listed only if it is public")
                boolean singleOrganisation) {}
