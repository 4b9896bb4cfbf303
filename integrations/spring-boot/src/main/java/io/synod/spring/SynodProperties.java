// SPDX-License-Identifier: Apache-2.0
package io.synod.spring;

import java.util.LinkedHashMap;
import java.util.Map;

import org.springframework.boot.context.properties.ConfigurationProperties;

import io.synod.annotation.Internal;
import io.synod.node.Options;
import io.synod.protocol.ConfigException;

/**
 * The {@code synod.*} properties. An unknown property makes the startup fail.
 *
 * @param members       All members with their UDP addresses, as 0=host:port,1=host:port,... Required.
 * @param memberId      This member's id. If set, the application runs a member; otherwise it is a client.
 * @param dataDirectory Where this member stores its data. Required for a member.
 * @param clusterName   Separates clusters on one network. Must be the same on all members and clients.
 * @param keys          Path of a key file from "synod keys". Encrypts and authenticates all traffic.
 * @param secret        The cluster's secret, of at least 32 random characters, in place of a key file.
 * @param options       Any other member or client option, as in an options file. Names ignore case, dots and dashes.
 * @hidden
 */
@ConfigurationProperties(prefix = "synod", ignoreUnknownFields = false)
@SuppressWarnings("InvalidBlockTag")
@Internal
public record SynodProperties(
    String members,
    Integer memberId,
    // Not a Path, which Spring would look up on the class path first.
    String dataDirectory,
    String clusterName,
    String keys,
    String secret,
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
        if (keys != null)
        {
            all.put("keys", keys);
        }
        // Spring binds the variable SYNOD_SECRET to this property. As elsewhere, a key file takes precedence over it.
        if (secret != null && !(all.containsKey("keys") && secret.equals(System.getenv("SYNOD_SECRET"))))
        {
            all.put("secret", secret);
        }
        if (all.containsKey("keys") && all.get("keys").isBlank())
        {
            throw new ConfigException("synod.keys is empty: name a key file, or remove the property");
        }
        return all;
    }

    /** Omits the secret, and the options, which may have it too. */
    @Override
    public String toString()
    {
        return "SynodProperties[members=" + members + ", memberId=" + memberId + ", dataDirectory=" + dataDirectory +
            ", clusterName=" + clusterName + ", keys=" + keys + "]";
    }
}
