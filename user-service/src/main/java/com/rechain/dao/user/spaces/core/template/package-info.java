/**
 * Templates for new spaces. Each {@link com.rechain.dao.user.spaces.core.template.SpaceTemplate}
 * chooses who may join, and how votes are decided, for one kind of community.
 */
@NullMarked
package com.rechain.dao.user.spaces.core.template;

import org.jspecify.annotations.NullMarked;
