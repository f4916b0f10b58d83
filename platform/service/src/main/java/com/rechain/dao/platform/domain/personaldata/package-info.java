/**
 * Exports and removes the data that a service stores about a person.
 *
 * <p>Features implement {@link com.rechain.dao.platform.domain.personaldata.PersonalData}.
 * user-service collects the data of all services from {@link
 * com.rechain.dao.platform.domain.personaldata.InternalPersonalDataResource} when people download
 * it. Features also implement {@link
 * com.rechain.dao.platform.domain.personaldata.PersonalDataRemoval}, which runs when user-service
 * reports that an account was closed or suspended.
 */
@NullMarked
package com.rechain.dao.platform.domain.personaldata;

import org.jspecify.annotations.NullMarked;
