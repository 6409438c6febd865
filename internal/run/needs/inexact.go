package needs

// Inexact asks for tasks whose outputs are compared within gpu.CosineTolerance. It exists from generator 4 on.
const Inexact Feature = "inexact results"
