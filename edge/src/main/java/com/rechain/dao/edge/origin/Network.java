package com.rechain.dao.edge.origin;

import java.util.List;

/**
 * The network that the load balancer is deployed in, as given by the template's parameters.
 *
 * @param publicSubnetIds public subnets in at least two zones
 */
record Network(
        String vpcId,
        String cidrBlock,
        List<String> publicSubnetIds,
        String cloudFrontPrefixListId) {}
