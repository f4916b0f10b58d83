package com.rechain.dao.user.spaces.token;

import com.rechain.dao.user.spaces.core.kind.KindSpecific;
import com.rechain.dao.user.spaces.core.kind.SpaceKind;

/** Marks an implementation as the one for token spaces. */
interface ForTokenSpaces extends KindSpecific {
    @Override
    default SpaceKind kind() {
        return SpaceKind.TOKEN;
    }
}
