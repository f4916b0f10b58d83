package com.rechain.dao.user.spaces.imports.list.cell;

import com.rechain.dao.platform.domain.space.SpaceRole;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Parses a role in an uploaded member list, as the API or the app names it in any language. */
public final class RoleCell {
    private static final Map<SpaceRole, List<String>> NAMES =
            Map.of(
                    SpaceRole.OWNER, Cells.words("owner Eigentümer propietario propriétaire مالك"),
                    SpaceRole.ADMIN,
                            Cells.words("admin administrator administrador administrateur مدير"),
                    SpaceRole.MODERATOR, Cells.words("moderator moderador modérateur مشرف"),
                    SpaceRole.AUTHOR, Cells.words("author Autor auteur كاتب"),
                    SpaceRole.MEMBER, Cells.words("member Mitglied miembro membre عضو"),
                    SpaceRole.GUARDIAN, Cells.words("guardian Wächter gardien حارس"));

    private RoleCell() {}

    /** The role; empty if {@code text} names none. */
    public static Optional<SpaceRole> read(String text) {
        String name = Cells.normalize(text);
        return NAMES.keySet().stream()
                .filter(role -> NAMES.getOrDefault(role, List.of()).contains(name))
                .findFirst();
    }
}
