package dev.parley.node.startup;

import dev.parley.node.http.HttpOptions;
import dev.parley.node.http.operator.OperatorOptions;
import dev.parley.node.http.roster.AccessControlOptions;
import dev.parley.node.http.server.FormerUrls;
import dev.parley.node.push.PushOptions;
import dev.parley.node.turn.TurnOptions;

/// The options of everything that the HTTP server serves.
public record ApiOptions(
    HttpOptions http,
    PushOptions push,
    TurnOptions turn,
    OperatorOptions operators,
    AccessControlOptions accessControl,
    FormerUrls formerUrls) {}
