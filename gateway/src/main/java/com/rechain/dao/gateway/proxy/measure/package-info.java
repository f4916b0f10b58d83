/**
 * The metrics of the gateway, and what browsers measure: how fast pages appear and react, how long
 * the API takes, and which errors scripts have.
 *
 * <p>Anyone can send any report. So {@link com.rechain.dao.gateway.proxy.measure.BrowserReportPage}
 * limits the size and number of reports, {@link
 * com.rechain.dao.gateway.proxy.measure.BrowserReport} refuses impossible numbers, and {@link
 * com.rechain.dao.gateway.proxy.measure.BrowserMetrics} uses only names that the app and the route
 * table have.
 */
@NullMarked
package com.rechain.dao.gateway.proxy.measure;

import org.jspecify.annotations.NullMarked;
