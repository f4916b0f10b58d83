package com.rechain.dao.edge.origin;

import java.util.List;

/**
 * The network that the load balancer is deployed in, as given by the template's parameters.
 *
 * @param vpcId the VPC of the cluster
 * @param range the CIDR block of the VPC
 * @param publicSubnetIds public subnets in at least two zones
 * @param cloudFront the id of the prefix list with the IP addresses of CloudFront
 */
record Network(String vpcId, String range, List<String> publicSubnetIds, String cloudFront) {}
