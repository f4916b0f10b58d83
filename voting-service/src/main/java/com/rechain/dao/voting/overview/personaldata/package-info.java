/** Hands out what this service stores about a person. */
@NullMarked
package com.rechain.dao.voting.overview.personaldata;

import org.jspecify.annotations.NullMarked;
