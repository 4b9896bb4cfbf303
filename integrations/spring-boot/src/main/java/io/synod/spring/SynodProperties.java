// SPDX-License-Identifier: Apache-2.0
package io.synod.spring;

import java.util.LinkedHashMap;
import java.util.Map;

import org.springframework.boot.context.properties.ConfigurationProperties;

import io.synod.node.Options;

/**
 * The {@code synod.*} properties. An unknown property makes the startup fail.
 *
 * @param members       All members with their UDP addresses, as 0=host:port,1=host:port,... Required.
 * @param memberId      This member's id. If set, the application runs a member; otherwise it is a client.
 * @param dataDirectory Where this member stores its data. Required for a member.
 * @param clusterName   Separates clusters on one network. Must be the same on all members and clients.
 * @param keys          Path of a key file from "synod keys". Encrypts and authenticates all traffic.
 * @param options       Any other member or client option, as in an options file. Names ignore case, dots and dashes.
 */
@ConfigurationProperties(prefix = "synod", ignoreUnknownFields = false)
public record SynodProperties(
    String members,
    Integer memberId,
    // Not a Path, which Spring would look up on the class path first.
    String dataDirectory,
    String clusterName,
    String keys,
    Map<String, String> options)
{
    /** Returns the options to pass to the node's or client's builder, keyed by option name. */
    Map<String, String> namedOptions()
    {
        final Map<String, String> all = new LinkedHashMap<>();
        if (options != null)
        {
            // The first spelling of a name wins, because Spring lists the entries in order of precedence.
            options.forEach((spelling, value) -> all.putIfAbsent(Options.name(spelling), value));
        }
        if (clusterName != null)
        {
            all.put("clusterName", clusterName);
        }
        if (keys != null && !keys.isEmpty())
        {
            all.put("keys", keys);
        }
        return all;
    }
}
